# catches: walls
# message: reaches
kubectl label pod chest -n castle apron=yes
kubectl label pod cook -n castle apron=yes
kubectl label pod kitchen -n castle room=kitchen
kubectl label pod chest -n castle gold=inside
